// A module of Redis and Valkey. GREETING.GET answers the module's argument, and counts as an administrator's command.
#include <stddef.h>
#include <string.h>

typedef int (*command)(void *context, void **words, int count);

static int (*reply)(void *context, const char *text);
static char greeting[64];

static int get(void *context, void **words, int count) { return reply(context, greeting); }

int RedisModule_OnLoad(void *context, void **words, int count) {
  int (*find)(const char *name, void *function) = *(void **)context;
  void (*describe)(void *context, const char *name, int version, int api);
  int (*create)(void *context, const char *name, command run, const char *flags, int first, int last, int step);
  const char *(*text)(void *word, size_t *length);
  find("RedisModule_SetModuleAttribs", &describe);
  find("RedisModule_CreateCommand", &create);
  find("RedisModule_StringPtrLen", &text);
  find("RedisModule_ReplyWithSimpleString", &reply);
  describe(context, "greeting", 1, 1);
  if (count != 1) return 1;
  strncpy(greeting, text(words[0], NULL), sizeof greeting - 1);
  return create(context, "greeting.get", get, "admin", 0, 0, 0);
}

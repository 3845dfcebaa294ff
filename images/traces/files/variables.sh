# Writes the variables that load the agents, in the format of Kubernetes' env files. It runs in the app's image with the
# app's variables, and keeps the options that they have.
java="-javaagent:/pawskind/java.jar -Dotel.javaagent.configuration-file=/pawskind/java.properties"
java="$java -Dotel.javaagent.logging=none -Dotel.semconv-stability.opt-in=database"
# Properties beat the app's own OTEL_ variables, which beat the file.
java="$java -Dotel.sdk.disabled=false -Dotel.javaagent.enabled=true -Dotel.traces.exporter=otlp"
java="$java -Dotel.exporter.otlp.traces.endpoint=http://127.0.0.1:4318/v1/traces"
java="$java -Dotel.exporter.otlp.traces.protocol=http/protobuf"
node="--require=/pawskind/node/register.cjs"

write() { # The format has no way to write a single quote.
  printf "%s='%s'\n" "$1" "$(printf %s "$2" | /pawskind/busybox tr "'" '"')"
}
{
  write JAVA_TOOL_OPTIONS "${JAVA_TOOL_OPTIONS:+$JAVA_TOOL_OPTIONS }$java"
  write NODE_OPTIONS "${NODE_OPTIONS:+$NODE_OPTIONS }$node"
} >/pawskind/variables

package project

import (
	"slices"
	"strings"
)

// managedParameters are settings of a single server that a replicated one has from its operator.
var managedParameters = []string{
	"password_encryption", "hba_file", "ident_file", "config_file", "data_directory", "external_pid_file",
	"listen_addresses", "port", "primary_conninfo", "primary_slot_name", "synchronous_standby_names", "fsync",
	"full_page_writes", "archive_mode", "archive_command", "archive_library", "archive_cleanup_command",
	"restore_command", "recovery_end_command", "session_preload_libraries", "local_preload_libraries",
	"dynamic_library_path", "extension_control_path", "jit_provider", "logging_collector", "log_directory",
}

// IsManagedParameter reports whether the operator sets a parameter of PostgreSQL in place of the project's files.
func IsManagedParameter(name, value string) bool {
	return slices.Contains(managedParameters, name) || strings.HasPrefix(name, "ssl") ||
		strings.HasPrefix(name, "unix_socket_") ||
		name == "synchronous_commit" && !slices.Contains([]string{"on", "remote_write", "remote_apply"}, value)
}

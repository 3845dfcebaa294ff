finds: stays-read-only.*no-timeout
note: missing-job

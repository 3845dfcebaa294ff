event: workflow_dispatch
inputs: {target: moon}
error: moon

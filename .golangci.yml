# Linters for all Go code. Each one finds mistakes or keeps the code readable.
version: "2"

run:
  timeout: 15m

linters:
  default: none
  enable:
    - bodyclose    # an unclosed response body leaks the connection
    - depguard
    - errcheck
    - errorlint    # wrapped errors need errors.Is and errors.As
    - gocritic
    - govet
    - ineffassign
    - lll
    - misspell
    - nolintlint
    - revive
    - staticcheck
    - unconvert
    - unparam
    - unused
  settings:
    depguard:
      rules:
        # What is needed only without an image registry has one way in.
        noregistry:
          list-mode: lax
          files:
            - $all
            - "!**/internal/host/noregistry/**"
          deny:
            - pkg: github.com/paws360/pawskind/internal/host/noregistry/
              desc: use the package internal/host/noregistry
        # The local CI (internal/command/ci) could be a program of its own. Only its tests may use the operator.
        local-ci:
          list-mode: lax
          files:
            - "**/internal/command/ci/**"
            - "!$test"
          deny:
            - pkg: github.com/paws360/pawskind/api
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/controllers
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/stack/app
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/stack/drill
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/stack/etcd
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/stack/fault
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/host/cluster
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/host/kube
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/operator
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/stack/patroni
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/stack/pki
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/stack/pods
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/stack/redis
              desc: part of the operator
            - pkg: github.com/paws360/pawskind/internal/roles
              desc: part of the operator
    errcheck:
      exclude-functions:
        # These print text for the user. If that fails, the error cannot be shown either.
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
    gocritic:
      disabled-checks:
        # When main exits, skipped defers do no harm.
        - exitAfterDefer
    lll:
      line-length: 120
      tab-width: 1
    misspell:
      ignore-rules: [mosquitto]
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: exported
          arguments: [disableChecksOnConstants]
        - name: package-comments
        - name: error-strings
        - name: error-naming
        - name: errorf
        - name: receiver-naming
        - name: context-as-argument
        - name: indent-error-flow
        - name: unreachable-code
  # These exclusions apply to all linters.
  exclusions:
    generated: strict # files with the comment "Code generated ... DO NOT EDIT."
    paths:
      - ^api/v1alpha1/applyconfiguration/
    rules:
      # Markers of code generators cannot be wrapped.
      - source: '^\s*// \+kubebuilder'
        linters: [lll]
      # Users' files still have the old fields of kustomize.
      - path: ^internal/command/diff/sources/offline\.go$
        text: SA1019
        linters: [staticcheck]
      # Test helpers often have parameters with only one value, and tests need not close responses.
      - path: _test\.go
        linters: [bodyclose, unparam]

formatters:
  enable: [gofmt, goimports]
  settings:
    goimports:
      local-prefixes: [github.com/paws360/pawskind]
  exclusions:
    generated: strict

issues:
  max-issues-per-linter: 0
  max-same-issues: 0

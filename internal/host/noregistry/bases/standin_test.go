package bases

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFind_ChoosesPackages(t *testing.T) {
	for ref, want := range map[string]string{
		"eclipse-temurin:21-jre-alpine":          "openjdk-21-jre-headless",
		"eclipse-temurin:17-jdk@sha256:1":        "openjdk-17-jdk-headless",
		"openjdk:8-jdk-alpine":                   "openjdk-17-jdk-headless",
		"maven:3":                                "openjdk-21-jdk-headless maven git",
		"docker.io/library/openjdk:25-slim":      "openjdk-25-jdk-headless",
		"maven:3.9-eclipse-temurin-25":           "openjdk-25-jdk-headless maven git",
		"node:22-alpine":                         "nodejs node-corepack openssl curl wget",
		"localhost:5000/library/debian:bookworm": "curl wget",
		"ghcr.io/acme/base:1":                    "",
		"php:8.3-apache":                         "",
		"ruby:3.3-slim": "ruby ruby-dev bundler build-essential git pkg-config " +
			"libpq-dev libsqlite3-dev libyaml-dev libffi-dev",
	} {
		image, ok := Find(ref)
		require.Equal(t, want != "", ok, ref)
		require.Equal(t, want, image.Args["PACKAGES"], ref)
	}
}

func TestFind_KeepsTheBehaviourOfOlderNode(t *testing.T) {
	for ref, want := range map[string]string{
		"node:14.14.0-alpine": `ENV NODE_OPTIONS="--openssl-legacy-provider --unhandled-rejections=warn"`,
		"docker.io/node:16":   "ENV NODE_OPTIONS=--openssl-legacy-provider",
		"node:20":             "",
		"node:alpine":         "",
		"python:3":            "",
	} {
		image, found := Find(ref)
		require.True(t, found, ref)
		require.Equal(t, want, image.Instruction, ref)
	}
}

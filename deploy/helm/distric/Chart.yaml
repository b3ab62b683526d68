apiVersion: v2
name: distric
description: A distributed rule and workflow engine
type: application
version: 2.2.1
appVersion: 2.2.1-SNAPSHOT
kubeVersion: ">=1.27.0-0"

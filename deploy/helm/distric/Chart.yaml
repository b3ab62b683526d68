apiVersion: v2
name: distric
description: A distributed rule and workflow engine
type: application
version: 3.0.0
appVersion: 3.0.0-SNAPSHOT
kubeVersion: ">=1.27.0-0"

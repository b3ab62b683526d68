apiVersion: v2
name: distric
description: A distributed rule and workflow engine
type: application
version: 2.2.0
appVersion: 2.2.0
kubeVersion: ">=1.27.0-0"

apiVersion: v2
name: database
description: A database as charts install them, with a volume, a hook and a test
version: 1.0.0
appVersion: "16"

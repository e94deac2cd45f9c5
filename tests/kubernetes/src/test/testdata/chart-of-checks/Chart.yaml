apiVersion: v2
name: checks
version: 0.1.0

#!/usr/bin/env bash
# A Java program stops and starts a component of its control plane.
. ./common.bash

java -cp "$JAR" Components.java

#!/usr/bin/env bash
# A Java program runs the control plane in its own JVM.
. ./common.bash

java -cp "$JAR" Embedded.java

#!/bin/sh
# Creates the CDS archive in the working directory, with the CPU time that other programs leave unused.
set -eu
# AOTClassLinking needs Java 24.
if nice -n 19 "$(cat java-home)/bin/java" @options -XX:+IgnoreUnrecognizedVMOptions -XX:+AOTClassLinking \
  -Xshare:dump -XX:SharedClassListFile=classes.txt -XX:SharedArchiveFile="$$.jsa" -cp "$(paste -sd : jars)"; then
  mv "$$.jsa" classes.jsa
  rm -f classes.txt ./*.classlist
else
  touch failed
fi

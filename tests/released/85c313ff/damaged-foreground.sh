#!/usr/bin/env bash
# Without a terminal, `up` fails on damaged data, so that `up || restore` goes on.
. ./common.bash

up --detach
jarnetes snapshot save nightly
jarnetes stop
damage

exits 1 up < /dev/null > up.log 2>&1
jarnetes snapshot restore nightly
up --detach
jarnetes stop

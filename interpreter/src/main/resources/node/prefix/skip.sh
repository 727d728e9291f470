# shellcheck shell=sh
# Drops the password if sudo hasn't read it. An empty line follows it.
while IFS="" TMOUT="" read -r upg_u && [ -n "$upg_u" ]; do
  :
done

# Takes over the job's stderr from keeper.sh, which discards what the shell prints while it starts.
exec 2>&9 9>&-

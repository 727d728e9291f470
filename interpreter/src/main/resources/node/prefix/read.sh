# Runs the first line of stdin, unless it was cut off, and leaves the rest to the command. With TMOUT set, bash would stop waiting.
# This passes through the login shell, so it must not contain anything that csh or fish quote differently.
IFS="" TMOUT="" read -r upg_u && eval "$upg_u"

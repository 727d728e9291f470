# Tells upg which process to kill on a timeout. Anything earlier on stderr came from the login shell or from sudo.
printf '\1upg %s\n' $$ >&2

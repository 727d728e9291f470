# Anything earlier on stdout came from the login shell or from sudo.
printf '\1upg\n'

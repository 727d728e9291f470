# The first script on a connection. It reports on the host and then becomes the resident shell, which saves a login shell.
# Arguments: the text of resident.sh and of keeper.sh.
. ./detect.sh
. ./become.sh

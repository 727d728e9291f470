# shellcheck shell=bash
# An abort, a second fault before the reboot, and a server that doesn't start.

recovers_from_failures

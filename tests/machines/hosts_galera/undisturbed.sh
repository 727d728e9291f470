# shellcheck shell=bash
# The table, an update without a reboot, a whole run, and one that has nothing to do.

patches_undisturbed

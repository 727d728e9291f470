# shellcheck shell=bash
# A host that doesn't come back, and a window that closes.

waits_for_host_and_window

# shellcheck shell=bash
# A member is down, a server isn't listed, or another service wouldn't return.

refuses_unsafe_hosts

# shellcheck shell=bash
# What the scenarios of `hosts/patch` share. CLUSTERS has the unit of each port.

export JOB=patch PLAYBOOKS=hosts

# shellcheck shell=bash
# kill -9 in each phase.

resumes_each_phase

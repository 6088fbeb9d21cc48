// This file keeps the recorded releases out of the module that users download.
module github.com/quorate/quorate/internal/testing/compat/testdata

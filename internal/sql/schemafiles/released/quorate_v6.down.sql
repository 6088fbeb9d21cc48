-- Keeps Quorate's tables: they hold jobs, and may be older than this file. Written by "quorate schema".
SELECT 1;

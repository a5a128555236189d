#pragma once

namespace pgmahout::observe {

/// Lists the errors in the configuration files that a reload would hit, one row "FILE:LINE:
/// PARAMETER: WHAT" each. Parameters that need a restart are left out: before a reload,
/// pg_file_settings reports "setting could not be applied" for their valid values too
/// (ProcessConfigFile in guc-file.l). One that was removed from the files has a row without a
/// name, whose message is never translated.
inline constexpr const char* kErrorsBeforeReload = R"(
  SELECT coalesce(f.sourcefile, '') || ':' || coalesce(f.sourceline, 0) || ': ' ||
         coalesce(f.name || ': ', '') || f.error
    FROM pg_file_settings f LEFT JOIN pg_settings s ON s.name = f.name
   WHERE f.error IS NOT NULL AND s.context IS DISTINCT FROM 'postmaster'
     AND f.error NOT LIKE 'parameter % cannot be changed without restarting the server'
  UNION ALL
  SELECT 'pg_hba.conf:' || line_number || ': ' || error
    FROM pg_hba_file_rules WHERE error IS NOT NULL)";

/// The same after a reload. pg_settings.pending_restart then marks the valid values that wait for a
/// restart, so only those are left out.
inline constexpr const char* kConfigErrors = R"(
  SELECT coalesce(f.sourcefile, '') || ':' || coalesce(f.sourceline, 0) || ': ' ||
         coalesce(f.name || ': ', '') || f.error
    FROM pg_file_settings f LEFT JOIN pg_settings s ON s.name = f.name
   WHERE f.error IS NOT NULL AND NOT coalesce(s.context = 'postmaster' AND s.pending_restart, false)
     AND f.error NOT LIKE 'parameter % cannot be changed without restarting the server'
  UNION ALL
  SELECT 'pg_hba.conf:' || line_number || ': ' || error
    FROM pg_hba_file_rules WHERE error IS NOT NULL)";

/// The parameters that wait for a restart. Patroni removes the recovery targets from its file after
/// a promotion, but they mean nothing to a primary.
inline constexpr const char* kPendingRestart = R"(
  SELECT name FROM pg_settings
   WHERE pending_restart AND (pg_is_in_recovery() OR name !~ '^recovery_target') ORDER BY name)";

}  // namespace pgmahout::observe

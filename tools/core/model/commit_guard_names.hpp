#pragma once

// What the library inside PostgreSQL shares with the rest: see docs/internals.md.
namespace pgmahout::model::commit_guard {

inline constexpr const char* kLibrary = "/commit_guard.so";  ///< below Layout::libexec

// Parameters in postgresql.conf.
inline constexpr const char* kDataDirectory = "pgmahout.data_directory";
inline constexpr const char* kStateDirectory = "pgmahout.state_directory";
inline constexpr const char* kNodes = "pgmahout.nodes";  ///< "/NAME=ADDRESS" for each
/// Set if no file may turn synchronous_commit off.
inline constexpr const char* kIsStrict = "pgmahout.strict";

/// Set in every session of a server that has the library.
inline constexpr const char* kIsLoaded = "pgmahout.commit_guard";
/// PgBouncer's first statement sets it to the parameters that it tracks, with blanks between them.
inline constexpr const char* kPooled = "pgmahout.pooled";
/// A node's own WAL receiver sends it. It lies in no file that a copy could take along.
inline constexpr const char* kSignature = "pgmahout.own_receiver";
inline constexpr const char* kSigningOptions = "-c pgmahout.own_receiver=on";
/// Put before the application_name of a receiver that has a node's name, and is not that node.
inline constexpr const char* kStrangersPrefix = "stranger/";

/// A session that arrives at an address which begins like this has come through the read port.
inline constexpr const char* kReadersAddresses = "127.0.3.";

/// The role with which the nodes ask each other. It may take any connection.
inline constexpr const char* kRoleOfNodes = "pgmahout_node";

// Records in the state directory.
/// The system identifier of the cluster none of whose commits may succeed without a standby.
inline constexpr const char* kPromiseRecord = "commits_wait";
/// In decimal, the WAL position up to which commits became visible, with or without a standby.
inline constexpr const char* kVisibleRecord = "visible_commits";
/// With a node's name behind it: that node's receiver has signed before.
inline constexpr const char* kSignedRecord = "signed.";

}  // namespace pgmahout::model::commit_guard

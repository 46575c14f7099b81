// Generated from the lab's message types by `npm run schemas`, which keeps field numbers.
// The only edit to make by hand is to change an int64 to sint64 or double.
import type { Schema } from '../../../kit/wire.ts'

// biome-ignore format: one field per line
export const schema: Schema = {
  Envelope: { kind: "oneof", fields: [
    { name: "RequestVote", number: 1, type: "RequestVote" },
    { name: "RequestVoteReply", number: 2, type: "RequestVoteReply" },
    { name: "AppendEntries", number: 3, type: "AppendEntries" },
    { name: "AppendEntriesReply", number: 4, type: "AppendEntriesReply" },
    { name: "PreVote", number: 5, type: "PreVote" },
    { name: "PreVoteReply", number: 6, type: "PreVoteReply" },
    { name: "TimeoutNow", number: 7, type: "TimeoutNow" },
    { name: "ReadIndex", number: 8, type: "ReadIndex" },
    { name: "ReadIndexReply", number: 9, type: "ReadIndexReply" },
    { name: "ClientRequest", number: 10, type: "ClientRequest" },
    { name: "ClientReply", number: 11, type: "ClientReply" },
    { name: "NotLeader", number: 12, type: "NotLeader" },
    { name: "InstallSnapshot", number: 13, type: "InstallSnapshot" },
    { name: "InstallSnapshotReply", number: 14, type: "InstallSnapshotReply" },
    { name: "JoinRequest", number: 15, type: "JoinRequest" },
    { name: "JoinReply", number: 16, type: "JoinReply" },
    { name: "Removed", number: 17, type: "Removed" },
  ] },
  RequestVote: { kind: "record", tag: "RequestVote", fields: [
    { name: "term", number: 1, type: "int64" },
    { name: "candidateId", number: 2, type: "string" },
    { name: "lastLogIndex", number: 3, type: "int64" },
    { name: "lastLogTerm", number: 4, type: "int64" },
    { name: "transfer", number: 5, type: "bool" },
  ] },
  RequestVoteReply: { kind: "record", tag: "RequestVoteReply", fields: [
    { name: "term", number: 1, type: "int64" },
    { name: "voteGranted", number: 2, type: "bool" },
  ] },
  AppendEntries: { kind: "record", tag: "AppendEntries", fields: [
    { name: "term", number: 1, type: "int64" },
    { name: "leaderId", number: 2, type: "string" },
    { name: "prevLogIndex", number: 3, type: "int64" },
    { name: "prevLogTerm", number: 4, type: "int64" },
    { name: "entries", number: 5, type: "Entry", repeated: true },
    { name: "leaderCommit", number: 6, type: "int64" },
    { name: "round", number: 7, type: "int64" },
  ] },
  AppendEntriesReply: { kind: "record", tag: "AppendEntriesReply", fields: [
    { name: "term", number: 1, type: "int64" },
    { name: "success", number: 2, type: "bool" },
    { name: "matchIndex", number: 3, type: "int64" },
    { name: "conflict", number: 4, type: "Conflict", absent: "null" },
    { name: "round", number: 5, type: "int64" },
  ] },
  PreVote: { kind: "record", tag: "PreVote", fields: [
    { name: "nextTerm", number: 1, type: "int64" },
    { name: "candidateId", number: 2, type: "string" },
    { name: "lastLogIndex", number: 3, type: "int64" },
    { name: "lastLogTerm", number: 4, type: "int64" },
    { name: "round", number: 5, type: "int64" },
  ] },
  PreVoteReply: { kind: "record", tag: "PreVoteReply", fields: [
    { name: "term", number: 1, type: "int64" },
    { name: "voteGranted", number: 2, type: "bool" },
    { name: "round", number: 3, type: "int64" },
  ] },
  TimeoutNow: { kind: "record", tag: "TimeoutNow", fields: [
    { name: "term", number: 1, type: "int64" },
  ] },
  ReadIndex: { kind: "record", tag: "ReadIndex", fields: [
    { name: "term", number: 1, type: "int64" },
    { name: "client", number: 2, type: "string" },
    { name: "serial", number: 3, type: "int64" },
    { name: "lease", number: 4, type: "bool" },
  ] },
  ReadIndexReply: { kind: "record", tag: "ReadIndexReply", fields: [
    { name: "term", number: 1, type: "int64" },
    { name: "client", number: 2, type: "string" },
    { name: "serial", number: 3, type: "int64" },
    { name: "index", number: 4, type: "int64" },
  ] },
  ClientRequest: { kind: "record", tag: "ClientRequest", fields: [
    { name: "operation", number: 1, type: "string" },
    { name: "client", number: 2, type: "string" },
    { name: "serial", number: 3, type: "int64" },
    { name: "command", number: 4, type: "Command" },
    { name: "read", number: 5, type: "ClientRequestRead", absent: "null" },
  ] },
  ClientReply: { kind: "record", tag: "ClientReply", fields: [
    { name: "serial", number: 1, type: "int64" },
    { name: "result", number: 2, type: "Result" },
    { name: "served", number: 3, type: "Served" },
  ] },
  NotLeader: { kind: "record", tag: "NotLeader", fields: [
    { name: "serial", number: 1, type: "int64" },
    { name: "leaderHint", number: 2, type: "string", absent: "null" },
  ] },
  InstallSnapshot: { kind: "record", tag: "InstallSnapshot", fields: [
    { name: "term", number: 1, type: "int64" },
    { name: "leaderId", number: 2, type: "string" },
    { name: "lastIncludedIndex", number: 3, type: "int64" },
    { name: "lastIncludedTerm", number: 4, type: "int64" },
    { name: "offset", number: 5, type: "int64" },
    { name: "data", number: 6, type: "string" },
    { name: "done", number: 7, type: "bool" },
    { name: "round", number: 8, type: "int64" },
  ] },
  InstallSnapshotReply: { kind: "record", tag: "InstallSnapshotReply", fields: [
    { name: "term", number: 1, type: "int64" },
    { name: "lastIncludedIndex", number: 2, type: "int64" },
    { name: "offset", number: 3, type: "int64" },
    { name: "matchIndex", number: 4, type: "int64" },
    { name: "round", number: 5, type: "int64" },
  ] },
  JoinRequest: { kind: "record", tag: "JoinRequest", fields: [
    { name: "as", number: 1, type: "JoinRequestAs" },
  ] },
  JoinReply: { kind: "record", tag: "JoinReply", fields: [
    { name: "accepted", number: 1, type: "bool" },
    { name: "leaderHint", number: 2, type: "string", absent: "null" },
  ] },
  Removed: { kind: "record", tag: "Removed", fields: [] },
  Entry: { kind: "record", fields: [
    { name: "index", number: 1, type: "int64" },
    { name: "term", number: 2, type: "int64" },
    { name: "command", number: 3, type: "Command" },
    { name: "client", number: 4, type: "string" },
    { name: "serial", number: 5, type: "int64" },
  ] },
  Command: { kind: "oneof", fields: [
    { name: "config", number: 1, type: "CommandConfig" },
    { name: "noop", number: 2, type: "CommandNoop" },
    { name: "put", number: 3, type: "CommandPut" },
    { name: "get", number: 4, type: "CommandGet" },
    { name: "delete", number: 5, type: "CommandDelete" },
    { name: "cas", number: 6, type: "CommandCas" },
    { name: "append", number: 7, type: "CommandAppend" },
  ] },
  CommandConfig: { kind: "record", tag: "config", fields: [
    { name: "op", number: 1, type: "CommandConfigOp" },
    { name: "changes", number: 2, type: "ConfigChange", repeated: true },
    { name: "config", number: 3, type: "ClusterConfig" },
  ] },
  CommandConfigOp: { kind: "enum", values: ["enterJoint", "leaveJoint", "simple"] },
  ConfigChange: { kind: "record", fields: [
    { name: "type", number: 1, type: "ConfigChangeType" },
    { name: "id", number: 2, type: "string" },
  ] },
  ConfigChangeType: { kind: "enum", values: ["addLearner", "addVoter", "remove"] },
  ClusterConfig: { kind: "record", fields: [
    { name: "voters", number: 1, type: "string", repeated: true },
    { name: "outgoing", number: 2, type: "string", repeated: true },
    { name: "learners", number: 3, type: "string", repeated: true },
    { name: "learnersNext", number: 4, type: "string", repeated: true },
    { name: "autoLeave", number: 5, type: "bool" },
  ] },
  CommandNoop: { kind: "record", tag: "noop", fields: [] },
  CommandPut: { kind: "record", tag: "put", fields: [
    { name: "key", number: 1, type: "string" },
    { name: "value", number: 2, type: "string" },
  ] },
  CommandGet: { kind: "record", tag: "get", fields: [
    { name: "key", number: 1, type: "string" },
  ] },
  CommandDelete: { kind: "record", tag: "delete", fields: [
    { name: "key", number: 1, type: "string" },
  ] },
  CommandCas: { kind: "record", tag: "cas", fields: [
    { name: "key", number: 1, type: "string" },
    { name: "expected", number: 2, type: "string", absent: "null" },
    { name: "value", number: 3, type: "string" },
  ] },
  CommandAppend: { kind: "record", tag: "append", fields: [
    { name: "key", number: 1, type: "string" },
    { name: "value", number: 2, type: "string" },
  ] },
  Conflict: { kind: "oneof", fields: [
    { name: "decrement", number: 1, type: "ConflictDecrement" },
    { name: "conflict-term", number: 2, type: "ConflictConflictTerm" },
    { name: "hint", number: 3, type: "ConflictHint" },
  ] },
  ConflictDecrement: { kind: "record", tag: "decrement", fields: [
    { name: "rejected", number: 1, type: "int64" },
  ] },
  ConflictConflictTerm: { kind: "record", tag: "conflict-term", fields: [
    { name: "rejected", number: 1, type: "int64" },
    { name: "xTerm", number: 2, type: "int64" },
    { name: "xIndex", number: 3, type: "int64" },
    { name: "xLen", number: 4, type: "int64" },
  ] },
  ConflictHint: { kind: "record", tag: "hint", fields: [
    { name: "rejected", number: 1, type: "int64" },
    { name: "hintIndex", number: 2, type: "int64" },
    { name: "hintTerm", number: 3, type: "int64" },
  ] },
  ClientRequestRead: { kind: "enum", values: ["dirty", "followerRead", "lease", "log", "readIndex"] },
  Result: { kind: "oneof", fields: [
    { name: "done", number: 1, type: "ResultDone" },
    { name: "value", number: 2, type: "ResultValue" },
    { name: "swapped", number: 3, type: "ResultSwapped" },
  ] },
  ResultDone: { kind: "record", tag: "done", fields: [] },
  ResultValue: { kind: "record", tag: "value", fields: [
    { name: "value", number: 1, type: "string", absent: "null" },
  ] },
  ResultSwapped: { kind: "record", tag: "swapped", fields: [
    { name: "swapped", number: 1, type: "bool" },
  ] },
  Served: { kind: "record", fields: [
    { name: "mode", number: 1, type: "ClientRequestRead" },
    { name: "index", number: 2, type: "int64" },
    { name: "term", number: 3, type: "int64" },
  ] },
  JoinRequestAs: { kind: "enum", values: ["learner", "voter"] },
}

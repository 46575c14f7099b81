// Generated from the lab's message types by `npm run schemas`, which keeps field numbers.
// The only edit to make by hand is to change an int64 to sint64 or double.
import type { Schema } from '../../../kit/wire.ts'

// biome-ignore format: one field per line
export const schema: Schema = {
  Envelope: { kind: "oneof", fields: [
    { name: "Get", number: 1, type: "Get" },
    { name: "Put", number: 2, type: "Put" },
    { name: "GetReply", number: 3, type: "GetReply" },
    { name: "PutReply", number: 4, type: "PutReply" },
    { name: "Refusal", number: 5, type: "Refusal" },
    { name: "ReadReplica", number: 6, type: "ReadReplica" },
    { name: "ReplicaValue", number: 7, type: "ReplicaValue" },
    { name: "WriteReplica", number: 8, type: "WriteReplica" },
    { name: "ReplicaStored", number: 9, type: "ReplicaStored" },
    { name: "HandOff", number: 10, type: "HandOff" },
    { name: "HandOffStored", number: 11, type: "HandOffStored" },
    { name: "Gossip", number: 12, type: "Gossip" },
    { name: "StreamRequest", number: 13, type: "StreamRequest" },
    { name: "Tree", number: 14, type: "Tree" },
    { name: "Exchange", number: 15, type: "Exchange" },
    { name: "Find", number: 16, type: "Find" },
    { name: "Found", number: 17, type: "Found" },
    { name: "FindSuccessor", number: 18, type: "FindSuccessor" },
    { name: "FoundSuccessor", number: 19, type: "FoundSuccessor" },
    { name: "GetPredecessor", number: 20, type: "GetPredecessor" },
    { name: "Predecessor", number: 21, type: "Predecessor" },
    { name: "Notify", number: 22, type: "Notify" },
    { name: "Ping", number: 23, type: "Ping" },
    { name: "Ack", number: 24, type: "Ack" },
    { name: "PutAccepted", number: 25, type: "PutAccepted" },
    { name: "CheckCopies", number: 26, type: "CheckCopies" },
    { name: "CopiesChecked", number: 27, type: "CopiesChecked" },
  ] },
  Get: { kind: "record", tag: "Get", fields: [
    { name: "operation", number: 1, type: "string" },
    { name: "client", number: 2, type: "string" },
    { name: "key", number: 3, type: "string" },
  ] },
  Put: { kind: "record", tag: "Put", fields: [
    { name: "operation", number: 1, type: "string" },
    { name: "client", number: 2, type: "string" },
    { name: "key", number: 3, type: "string" },
    { name: "value", number: 4, type: "string", absent: "null" },
    { name: "context", number: 5, type: "ContextEntry", repeated: true },
    { name: "passedOn", number: 6, type: "bool" },
    { name: "attempt", number: 7, type: "Attempt", absent: "undefined" },
  ] },
  GetReply: { kind: "record", tag: "GetReply", fields: [
    { name: "operation", number: 1, type: "string" },
    { name: "versions", number: 2, type: "Versions" },
    { name: "from", number: 3, type: "string", repeated: true },
  ] },
  PutReply: { kind: "record", tag: "PutReply", fields: [
    { name: "operation", number: 1, type: "string" },
    { name: "versions", number: 2, type: "Versions" },
    { name: "dot", number: 3, type: "PutReplyDot" },
    { name: "acks", number: 4, type: "string", repeated: true },
  ] },
  PutAccepted: { kind: "record", tag: "PutAccepted", fields: [
    { name: "request", number: 1, type: "string" },
  ] },
  Refusal: { kind: "record", tag: "Refusal", fields: [
    { name: "operation", number: 1, type: "string" },
    { name: "why", number: 2, type: "string" },
    { name: "maybe", number: 3, type: "bool" },
    { name: "unavailable", number: 4, type: "Unavailable", absent: "undefined" },
  ] },
  ReadReplica: { kind: "record", tag: "ReadReplica", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "key", number: 2, type: "string" },
  ] },
  ReplicaValue: { kind: "record", tag: "ReplicaValue", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "key", number: 2, type: "string" },
    { name: "versions", number: 3, type: "Versions" },
  ] },
  WriteReplica: { kind: "record", tag: "WriteReplica", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "key", number: 2, type: "string" },
    { name: "versions", number: 3, type: "Versions" },
    { name: "hintFor", number: 4, type: "string", absent: "null" },
    { name: "repair", number: 5, type: "bool" },
    { name: "erase", number: 6, type: "bool" },
    { name: "ring", number: 7, type: "sint64" },
    { name: "mustAnswer", number: 8, type: "bool", absent: "undefined" },
  ] },
  ReplicaStored: { kind: "record", tag: "ReplicaStored", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "hintFor", number: 2, type: "string", absent: "null" },
    { name: "view", number: 3, type: "ViewEntryList", absent: "null" },
  ] },
  HandOff: { kind: "record", tag: "HandOff", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "why", number: 2, type: "HandOffWhy" },
    { name: "items", number: 3, type: "Item", repeated: true },
    { name: "last", number: 4, type: "bool" },
    { name: "hintFor", number: 5, type: "string", absent: "undefined" },
  ] },
  HandOffStored: { kind: "record", tag: "HandOffStored", fields: [
    { name: "request", number: 1, type: "string" },
  ] },
  Gossip: { kind: "record", tag: "Gossip", fields: [
    { name: "view", number: 1, type: "ViewEntry", repeated: true },
    { name: "answer", number: 2, type: "bool" },
    { name: "heartbeats", number: 3, type: "ContextEntryList", absent: "undefined" },
  ] },
  StreamRequest: { kind: "record", tag: "StreamRequest", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "view", number: 2, type: "ViewEntryList", absent: "undefined" },
  ] },
  CheckCopies: { kind: "record", tag: "CheckCopies", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "copies", number: 2, type: "Copy", repeated: true },
  ] },
  CopiesChecked: { kind: "record", tag: "CopiesChecked", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "held", number: 2, type: "string", repeated: true },
    { name: "missing", number: 3, type: "string", repeated: true },
  ] },
  Tree: { kind: "record", tag: "Tree", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "depth", number: 2, type: "int64" },
    { name: "nodes", number: 3, type: "int64", repeated: true },
    { name: "hashes", number: 4, type: "sint64", repeated: true },
    { name: "mustAnswer", number: 5, type: "bool", absent: "undefined" },
  ] },
  Exchange: { kind: "record", tag: "Exchange", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "leaves", number: 2, type: "int64", repeated: true },
    { name: "items", number: 3, type: "Item", repeated: true },
    { name: "answer", number: 4, type: "bool" },
  ] },
  Find: { kind: "record", tag: "Find", fields: [
    { name: "operation", number: 1, type: "string" },
    { name: "value", number: 2, type: "string" },
  ] },
  Found: { kind: "record", tag: "Found", fields: [
    { name: "operation", number: 1, type: "string" },
    { name: "keys", number: 2, type: "string", repeated: true },
  ] },
  FindSuccessor: { kind: "record", tag: "FindSuccessor", fields: [
    { name: "call", number: 1, type: "int64" },
    { name: "query", number: 2, type: "Query" },
  ] },
  FoundSuccessor: { kind: "record", tag: "FoundSuccessor", fields: [
    { name: "query", number: 1, type: "Query" },
    { name: "successor", number: 2, type: "int64" },
  ] },
  GetPredecessor: { kind: "record", tag: "GetPredecessor", fields: [
    { name: "call", number: 1, type: "int64" },
  ] },
  Predecessor: { kind: "record", tag: "Predecessor", fields: [
    { name: "call", number: 1, type: "int64" },
    { name: "predecessor", number: 2, type: "int64", absent: "null" },
    { name: "successors", number: 3, type: "int64", repeated: true },
  ] },
  Notify: { kind: "record", tag: "Notify", fields: [] },
  Ping: { kind: "record", tag: "Ping", fields: [
    { name: "call", number: 1, type: "int64" },
  ] },
  Ack: { kind: "record", tag: "Ack", fields: [
    { name: "call", number: 1, type: "int64" },
  ] },
  ContextEntry: { kind: "entry", fields: [
    { name: "key", number: 1, type: "string" },
    { name: "value", number: 2, type: "int64" },
  ] },
  Attempt: { kind: "record", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "stamp", number: 2, type: "int64" },
  ] },
  Versions: { kind: "record", fields: [
    { name: "clock", number: 1, type: "ContextEntry", repeated: true },
    { name: "siblings", number: 2, type: "Version", repeated: true },
  ] },
  Version: { kind: "record", fields: [
    { name: "dot", number: 1, type: "Dot" },
    { name: "value", number: 2, type: "string", absent: "null" },
    { name: "stamp", number: 3, type: "int64" },
  ] },
  Dot: { kind: "record", fields: [
    { name: "by", number: 1, type: "string" },
    { name: "n", number: 2, type: "int64" },
  ] },
  PutReplyDot: { kind: "record", fields: [
    { name: "by", number: 1, type: "string" },
    { name: "n", number: 2, type: "int64" },
  ] },
  Unavailable: { kind: "record", fields: [
    { name: "level", number: 1, type: "UnavailableLevel" },
    { name: "alive", number: 2, type: "int64" },
    { name: "site", number: 3, type: "int64", absent: "undefined" },
    { name: "need", number: 4, type: "int64" },
    { name: "isFinal", number: 5, type: "bool", absent: "undefined" },
  ] },
  UnavailableLevel: { kind: "enum", values: ["ALL", "EACH_QUORUM", "LOCAL_ONE", "LOCAL_QUORUM", "ONE", "QUORUM"] },
  ViewEntry: { kind: "entry", fields: [
    { name: "key", number: 1, type: "string" },
    { name: "value", number: 2, type: "Member" },
  ] },
  Member: { kind: "record", fields: [
    { name: "tokens", number: 1, type: "int64", repeated: true },
    { name: "status", number: 2, type: "MemberStatus" },
    { name: "rack", number: 3, type: "string", absent: "null" },
    { name: "version", number: 4, type: "int64" },
    { name: "movingTo", number: 5, type: "Int64List", absent: "undefined" },
    { name: "removed", number: 6, type: "bool", absent: "undefined" },
    { name: "host", number: 7, type: "string", absent: "undefined" },
    { name: "generation", number: 8, type: "int64", absent: "undefined" },
  ] },
  Int64List: { kind: "box", fields: [
    { name: "value", number: 1, type: "int64", repeated: true },
  ] },
  MemberStatus: { kind: "enum", values: ["joining", "leaving", "left", "normal"] },
  ViewEntryList: { kind: "box", fields: [
    { name: "value", number: 1, type: "ViewEntry", repeated: true },
  ] },
  HandOffWhy: { kind: "enum", values: ["hint", "join", "leave", "copies", "leftover"] },
  Item: { kind: "record", fields: [
    { name: "key", number: 1, type: "string" },
    { name: "place", number: 2, type: "int64" },
    { name: "versions", number: 3, type: "Versions" },
    { name: "digest", number: 4, type: "sint64" },
  ] },
  ContextEntryList: { kind: "box", fields: [
    { name: "value", number: 1, type: "ContextEntry", repeated: true },
  ] },
  Copy: { kind: "record", fields: [
    { name: "key", number: 1, type: "string" },
    { name: "clock", number: 2, type: "ContextEntry", repeated: true },
  ] },
  Query: { kind: "record", fields: [
    { name: "id", number: 1, type: "int64" },
    { name: "purpose", number: 2, type: "QueryPurpose" },
    { name: "path", number: 3, type: "int64", repeated: true },
  ] },
  QueryPurpose: { kind: "enum", values: ["check", "finger", "join", "lookup"] },
}

// Generated from the lab's message types by `npm run schemas`, which keeps field numbers.
// The only edit to make by hand is to change an int64 to sint64 or double.
import type { Schema } from '../../../kit/wire.ts'

// biome-ignore format: one field per line
export const schema: Schema = {
  Envelope: { kind: "oneof", fields: [
    { name: "Query", number: 1, type: "Query" },
    { name: "Result", number: 2, type: "Result" },
    { name: "Closed", number: 3, type: "Closed" },
    { name: "Order", number: 4, type: "Order" },
    { name: "Sorry", number: 5, type: "Sorry" },
    { name: "Do", number: 6, type: "Do" },
    { name: "Done", number: 7, type: "Done" },
    { name: "Prepare", number: 8, type: "Prepare" },
    { name: "Vote", number: 9, type: "Vote" },
    { name: "Decision", number: 10, type: "Decision" },
    { name: "Ack", number: 11, type: "Ack" },
    { name: "Inquire", number: 12, type: "Inquire" },
    { name: "Command", number: 13, type: "Command" },
    { name: "Event", number: 14, type: "Event" },
    { name: "Cup", number: 15, type: "Cup" },
    { name: "Taken", number: 16, type: "Taken" },
    { name: "Make", number: 17, type: "Make" },
    { name: "Made", number: 18, type: "Made" },
    { name: "Ready", number: 19, type: "Ready" },
    { name: "Thanks", number: 20, type: "Thanks" },
  ] },
  Query: { kind: "record", tag: "Query", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "position", number: 2, type: "Position" },
    { name: "transaction", number: 3, type: "string" },
    { name: "alone", number: 4, type: "bool" },
    { name: "statement", number: 5, type: "Statement" },
    { name: "begins", number: 6, type: "Modes", absent: "undefined" },
  ] },
  Result: { kind: "record", tag: "Result", fields: [
    { name: "request", number: 1, type: "string" },
    { name: "answer", number: 2, type: "Answer" },
  ] },
  Closed: { kind: "record", tag: "Closed", fields: [] },
  Order: { kind: "record", tag: "Order", fields: [
    { name: "order", number: 1, type: "string" },
    { name: "drink", number: 2, type: "OrderDrink" },
  ] },
  Sorry: { kind: "record", tag: "Sorry", fields: [
    { name: "order", number: 1, type: "string" },
    { name: "why", number: 2, type: "string" },
  ] },
  Do: { kind: "record", tag: "Do", fields: [
    { name: "order", number: 1, type: "string" },
    { name: "customer", number: 2, type: "string" },
    { name: "drink", number: 3, type: "OrderDrink" },
  ] },
  Done: { kind: "record", tag: "Done", fields: [
    { name: "order", number: 1, type: "string" },
    { name: "refused", number: 2, type: "string", absent: "null" },
  ] },
  Prepare: { kind: "record", tag: "Prepare", fields: [
    { name: "order", number: 1, type: "string" },
  ] },
  Vote: { kind: "record", tag: "Vote", fields: [
    { name: "order", number: 1, type: "string" },
    { name: "yes", number: 2, type: "bool" },
  ] },
  Decision: { kind: "record", tag: "Decision", fields: [
    { name: "order", number: 1, type: "string" },
    { name: "commit", number: 2, type: "bool" },
  ] },
  Ack: { kind: "record", tag: "Ack", fields: [
    { name: "order", number: 1, type: "string" },
  ] },
  Inquire: { kind: "record", tag: "Inquire", fields: [
    { name: "order", number: 1, type: "string" },
  ] },
  Command: { kind: "record", tag: "Command", fields: [
    { name: "key", number: 1, type: "string" },
    { name: "undo", number: 2, type: "bool" },
    { name: "wasted", number: 3, type: "bool" },
    { name: "order", number: 4, type: "string" },
    { name: "customer", number: 5, type: "string" },
    { name: "drink", number: 6, type: "OrderDrink" },
  ] },
  Event: { kind: "record", tag: "Event", fields: [
    { name: "key", number: 1, type: "string" },
    { name: "order", number: 2, type: "string" },
    { name: "answer", number: 3, type: "EventAnswer" },
    { name: "why", number: 4, type: "string", absent: "null" },
  ] },
  Cup: { kind: "record", tag: "Cup", fields: [
    { name: "number", number: 1, type: "int64" },
    { name: "order", number: 2, type: "string" },
    { name: "customer", number: 3, type: "string" },
    { name: "drink", number: 4, type: "OrderDrink" },
  ] },
  Taken: { kind: "record", tag: "Taken", fields: [
    { name: "number", number: 1, type: "int64" },
  ] },
  Make: { kind: "record", tag: "Make", fields: [
    { name: "order", number: 1, type: "string" },
    { name: "drink", number: 2, type: "OrderDrink" },
  ] },
  Made: { kind: "record", tag: "Made", fields: [
    { name: "order", number: 1, type: "string" },
    { name: "works", number: 2, type: "bool" },
  ] },
  Ready: { kind: "record", tag: "Ready", fields: [
    { name: "order", number: 1, type: "string" },
    { name: "cups", number: 2, type: "int64" },
  ] },
  Thanks: { kind: "record", tag: "Thanks", fields: [
    { name: "order", number: 1, type: "string" },
  ] },
  Position: { kind: "tuple", fields: [
    { name: "part1", number: 1, type: "int64" },
    { name: "part2", number: 2, type: "int64" },
  ] },
  Statement: { kind: "oneof", fields: [
    { name: "sql", number: 1, type: "StatementSql" },
    { name: "begin", number: 2, type: "StatementBegin" },
    { name: "commit", number: 3, type: "StatementCommit" },
    { name: "rollback", number: 4, type: "StatementRollback" },
    { name: "read", number: 5, type: "StatementRead" },
    { name: "find", number: 6, type: "StatementFind" },
    { name: "write", number: 7, type: "StatementWrite" },
    { name: "add", number: 8, type: "StatementAdd" },
    { name: "update", number: 9, type: "StatementUpdate" },
    { name: "insert", number: 10, type: "StatementInsert" },
    { name: "remove", number: 11, type: "StatementRemove" },
  ] },
  StatementSql: { kind: "record", tag: "sql", fields: [
    { name: "text", number: 1, type: "string" },
    { name: "minCount", number: 2, type: "int64", absent: "undefined" },
  ] },
  StatementBegin: { kind: "record", tag: "begin", fields: [
    { name: "level", number: 1, type: "StatementBeginLevel", absent: "undefined" },
  ] },
  StatementBeginLevel: { kind: "enum", values: ["read committed", "read uncommitted", "repeatable read", "serializable"] },
  StatementCommit: { kind: "record", tag: "commit", fields: [] },
  StatementRollback: { kind: "record", tag: "rollback", fields: [] },
  StatementRead: { kind: "record", tag: "read", fields: [
    { name: "row", number: 1, type: "string" },
  ] },
  StatementFind: { kind: "record", tag: "find", fields: [
    { name: "where", number: 1, type: "string" },
  ] },
  StatementWrite: { kind: "record", tag: "write", fields: [
    { name: "row", number: 1, type: "string" },
    { name: "value", number: 2, type: "int64" },
    { name: "plusRead", number: 3, type: "bool", absent: "undefined" },
  ] },
  StatementAdd: { kind: "record", tag: "add", fields: [
    { name: "row", number: 1, type: "string" },
    { name: "by", number: 2, type: "int64" },
  ] },
  StatementUpdate: { kind: "record", tag: "update", fields: [
    { name: "set", number: 1, type: "string" },
    { name: "where", number: 2, type: "string" },
  ] },
  StatementInsert: { kind: "record", tag: "insert", fields: [
    { name: "row", number: 1, type: "string" },
    { name: "value", number: 2, type: "int64" },
  ] },
  StatementRemove: { kind: "record", tag: "remove", fields: [
    { name: "where", number: 1, type: "string" },
  ] },
  Modes: { kind: "record", fields: [
    { name: "level", number: 1, type: "StatementBeginLevel", absent: "undefined" },
    { name: "readOnly", number: 2, type: "bool", absent: "undefined" },
  ] },
  Answer: { kind: "oneof", fields: [
    { name: "rows", number: 1, type: "AnswerRows" },
    { name: "done", number: 2, type: "AnswerDone" },
    { name: "result", number: 3, type: "AnswerResult" },
    { name: "refused", number: 4, type: "AnswerRefused" },
    { name: "aborted", number: 5, type: "AnswerAborted" },
  ] },
  AnswerRows: { kind: "record", tag: "rows", fields: [
    { name: "rows", number: 1, type: "Row", repeated: true },
  ] },
  Row: { kind: "record", fields: [
    { name: "id", number: 1, type: "string" },
    { name: "value", number: 2, type: "int64" },
  ] },
  AnswerDone: { kind: "record", tag: "done", fields: [
    { name: "rows", number: 1, type: "int64" },
  ] },
  AnswerResult: { kind: "record", tag: "result", fields: [
    { name: "tag", number: 1, type: "string" },
    { name: "columns", number: 2, type: "string", repeated: true },
    { name: "rows", number: 3, type: "OptionalStringList", repeated: true },
    { name: "warning", number: 4, type: "string", absent: "undefined" },
  ] },
  OptionalString: { kind: "box", fields: [
    { name: "value", number: 1, type: "string", absent: "null" },
  ] },
  OptionalStringList: { kind: "box", fields: [
    { name: "value", number: 1, type: "OptionalString", repeated: true },
  ] },
  AnswerRefused: { kind: "record", tag: "refused", fields: [
    { name: "why", number: 1, type: "string" },
    { name: "code", number: 2, type: "string", absent: "undefined" },
  ] },
  AnswerAborted: { kind: "record", tag: "aborted", fields: [
    { name: "why", number: 1, type: "AnswerAbortedWhy" },
    { name: "by", number: 2, type: "string", absent: "null" },
    { name: "code", number: 3, type: "string", absent: "undefined" },
    { name: "message", number: 4, type: "string", absent: "undefined" },
  ] },
  AnswerAbortedWhy: { kind: "enum", values: ["changed", "dangerous", "deadlock", "error", "lost", "over"] },
  OrderDrink: { kind: "enum", values: ["espresso", "latte"] },
  EventAnswer: { kind: "enum", values: ["busy", "done", "poured", "refused", "undone"] },
}

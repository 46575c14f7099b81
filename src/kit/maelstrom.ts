// The entry point for a lab that judges Maelstrom’s workloads. Like index.ts, it holds only re-exports by name.

export { failureText as answerFailureText, fieldOf, type WorkloadName, WORKLOADS } from '../check/maelstrom/answers.ts'
export {
  type Call,
  callsOf,
  type Entry,
  isOperation,
  type Reply,
  type Request,
  statusOf,
} from '../check/maelstrom/history.ts'
export { type Body, brief, jsonOf, parseBody, typeOf } from '../check/maelstrom/json.ts'
export { judge } from '../check/maelstrom/judge.ts'

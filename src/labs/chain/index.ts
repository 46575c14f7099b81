export { blockHash } from './protocol/header.ts'
export { blockWork, nextBits, toBits, toTarget } from './protocol/target.ts'
export { overtakes, selfishShare } from './studies/odds.ts'

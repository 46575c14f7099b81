export { consulSyncInterval, eurekaEvictionLimit } from './protocol/rules.ts'

import { clientMonitors } from './client-monitors.ts'
import { serverMonitors } from './server-monitors.ts'

export const monitors = [...serverMonitors, ...clientMonitors]

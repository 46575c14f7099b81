/** The stage's dusk, and its colours for news and for pings. */
const DUSK = { night: '#1c1d42', frame: '#4b3a8c, #e08a8a 14%, #4b3a8c 34%, #282858' }

export const NEWS_LOOK = { ...DUSK, dot: '#ffc04d' }
export const PING_LOOK = { ...DUSK, dot: '#9fd4ff' }

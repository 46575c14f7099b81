import { onDemand } from '../../ui/later.ts'
import { WhatIfView } from '../compare/what-if/WhatIfView.tsx'

const WhatIfShare = onDemand(async () => (await import('./share/WhatIfShare.tsx')).WhatIfShare)

export const WhatIfPage = () => <WhatIfView share={<WhatIfShare />} />

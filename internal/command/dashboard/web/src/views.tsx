// The pages of the dashboard. A new one needs a line here, and nothing else.
import type { FunctionComponent } from 'preact'
import type { State } from './types'
import { Logs } from './logs/logs'
import { Overview } from './overview/overview'
import { Data } from './pages/data'
import { Drift } from './pages/drift'
import { Metrics } from './pages/metrics'
import { Drills, Runs } from './pages/reports'
import { Resources } from './pages/resources'
import { Requests } from './requests/requests'

export interface View {
  path: string
  name: string
  Show: FunctionComponent<{ state: State }>
}

export const views: View[] = [
  { path: '/', name: 'Overview', Show: Overview },
  { path: '/logs', name: 'Logs', Show: Logs },
  { path: '/requests', name: 'Requests', Show: Requests },
  { path: '/resources', name: 'Resources', Show: Resources },
  { path: '/metrics', name: 'Metrics', Show: Metrics },
  { path: '/drift', name: 'Drift', Show: Drift },
  { path: '/data', name: 'Data', Show: Data },
  { path: '/drills', name: 'Drills', Show: Drills },
  { path: '/pipeline', name: 'Pipeline', Show: Runs },
]

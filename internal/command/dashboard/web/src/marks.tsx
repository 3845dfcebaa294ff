// Small signs. Each means the same without its colour, and has a text for screen readers.
import type { Health } from './health'

const words: Record<Health, string> = {
  Healthy: 'healthy',
  Degraded: 'degraded',
  Unhealthy: 'unhealthy',
  Unknown: 'unknown',
}

/** HealthMark is a tick, a triangle, a cross in a square, or a question mark in a dashed circle. */
export function HealthMark({ health, quiet }: { health: Health; quiet?: boolean }) {
  return (
    <svg
      class={`mark ${health}`}
      viewBox="0 0 14 14"
      role="img"
      aria-label={quiet ? undefined : words[health]}
      aria-hidden={quiet}
    >
      {health === 'Healthy' && <path d="M3 7.4l2.7 2.7L11 4.4" class="stroke" />}
      {health === 'Degraded' && <path d="M7 1.4L13.2 12.4H.8z M7 5v3.6 M7 10v1" class="filled" />}
      {health === 'Unhealthy' && <path d="M1 1h12v12H1z M4.4 4.4l5.2 5.2 M9.6 4.4l-5.2 5.2" class="filled" />}
      {health === 'Unknown' && <circle cx="7" cy="7" r="5.6" class="dashed" />}
      {health === 'Unknown' && <path d="M5.4 5.6c.2-2 3.2-1.8 3.2.1 0 1.2-1.6 1.2-1.6 2.6 M7 9.9v.9" class="stroke" />}
    </svg>
  )
}

/** RoleMark is a filled diamond for the member that takes writes, a hollow one for replicas, and a dot for others. */
export function RoleMark({ role }: { role?: string }) {
  const leads = role === 'leader' || role === 'master'
  return (
    <svg class={`role ${leads ? 'leads' : ''}`} viewBox="0 0 14 14" aria-hidden="true">
      {role && role !== 'sentinel' && role !== 'app' && <path d="M7 2l5 5-5 5-5-5z" />}
      {role === 'sentinel' && <circle cx="7" cy="7" r="2.2" />}
    </svg>
  )
}

import { px } from './size'
import { tickLabels, ticks } from './time'

interface Props {
  from: number
  to: number
  width: number
}

/** Ticks writes round times below a time axis. */
export function Ticks({ from, to, width }: Props) {
  const times = ticks(from, to, width / 80)
  const labels = tickLabels(times)
  return (
    <>
      {times.map((time, i) => (
        <span key={time} style={{ left: px(((time - from) / (to - from)) * width) }}>
          {labels[i]}
        </span>
      ))}
    </>
  )
}

FROM python:3.13
COPY worker /worker
CMD ["python", "-m", "worker"]
